import { raftCourse } from "../../service-scenarios/raft/scripted/course/index.ts";
import { couldTheseLogsBe } from "../../service-scenarios/raft/scripted/log-picture.ts";
import type { Topic } from "../topic.ts";

export const raftTopic: Topic = {
  scenarios: [...raftCourse, couldTheseLogsBe],
};
