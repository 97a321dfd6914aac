import { type ServiceMachine, serviceMachine } from "./service.ts";

/** Likes of a post. Both methods return the new number of likes. */
export interface Likes {
  /** Adds a like. Not idempotent: two calls add two. */
  readonly like: () => number;
  /** Adds this user's like. Idempotent: repeating it has no effect. */
  readonly likeAs: (user: number) => number;
}

/** Users 1 to `upTo`, and the others individually. This represents a set of twelve thousand ids in little space. */
interface Users {
  readonly upTo: number;
  readonly others: readonly number[];
}

/** The likes of a post: those that were only counted, and those of known users. */
export interface LikesState {
  readonly count: number;
  readonly users: Users;
}

const withUser = ({ upTo, others }: Users, user: number): Users =>
  user <= upTo || others.includes(user) ? { upTo, others } : { upTo, others: [...others, user] };

/** A post that already has `before` likes. */
export const likes = (before: number): ServiceMachine<LikesState> =>
  serviceMachine<Likes, LikesState>({
    init: () => ({ count: 0, users: { upTo: before, others: [] } }),
    methods: {
      like: ({ count, users }) => {
        const now = { count: count + 1, users };
        return { state: now, answer: likesOf(now) };
      },
      likeAs: ({ count, users }, user) => {
        const now = { count, users: withUser(users, user) };
        return { state: now, answer: likesOf(now) };
      },
    },
  });

/** The number of all likes. */
export const likesOf = ({ count, users }: LikesState): number => count + users.upTo + users.others.length;

/** A set changed by several clients. The callers provide the timestamps. */
export interface SharedSet {
  /** Returns whether the element is in the set afterwards. */
  readonly add: (element: string, timestamp: number) => boolean;
  /** Returns whether the element was in the set. */
  readonly remove: (element: string, timestamp: number) => boolean;
  readonly has: (element: string) => boolean;
}

/**
 * A plain set: `add` and `remove` are idempotent individually, but not in combination. f(f(x)) = f(x), but f(g(f(x))) ≠
 * g(f(x)).
 */
export const plainSet: ServiceMachine<readonly string[]> = serviceMachine<SharedSet, readonly string[]>({
  init: () => [],
  methods: {
    add: (elements, element) => ({
      state: elements.includes(element) ? elements : [...elements, element],
      answer: true,
    }),
    remove: (elements, element) => ({
      state: elements.filter((other) => other !== element),
      answer: elements.includes(element),
    }),
    has: (elements, element) => ({ state: elements, answer: elements.includes(element) }),
  },
});

/** The latest update of an element. A removed element stays as a tombstone, so that an older `add` is recognised. */
export interface Mark {
  readonly element: string;
  readonly timestamp: number;
  readonly present: boolean;
}

const isPresent = (marks: readonly Mark[], element: string): boolean =>
  marks.some((mark) => mark.element === element && mark.present);

const marked = (marks: readonly Mark[], mark: Mark): readonly Mark[] => {
  const known = marks.find(({ element }) => element === mark.element);
  if (known !== undefined && known.timestamp >= mark.timestamp) return marks;
  return [...marks.filter((other) => other !== known), mark];
};

/** A set with timestamps and tombstones: the latest update wins, even if messages are duplicated or late. */
export const timestampedSet: ServiceMachine<readonly Mark[]> = serviceMachine<SharedSet, readonly Mark[]>({
  init: () => [],
  methods: {
    add: (marks, element, timestamp) => {
      const state = marked(marks, { element, timestamp, present: true });
      return { state, answer: isPresent(state, element) };
    },
    remove: (marks, element, timestamp) => ({
      state: marked(marks, { element, timestamp, present: false }),
      answer: isPresent(marks, element),
    }),
    has: (marks, element) => ({ state: marks, answer: isPresent(marks, element) }),
  },
});
