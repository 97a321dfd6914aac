# Ten million seeds in an indexed Job of 100 pods. The image holds your project with its node_modules in /app. The claim
# `campaign` is a volume that all pods can write. When the Job is complete, run there: npx quorate merge shard-*.json
apiVersion: batch/v1
kind: Job
metadata:
  name: campaign
spec:
  completionMode: Indexed
  completions: 100
  parallelism: 20
  backoffLimitPerIndex: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: shard
          image: registry.example/my-protocol:1
          workingDir: /app
          command: [sh, -c]
          args:
            - |
              # Kubernetes counts from 0, shards from 1.
              SHARD=$((JOB_COMPLETION_INDEX + 1))
              FILE="$RESULTS/shard-$SHARD.json"
              PART="$FILE.$HOSTNAME.part"
              node_modules/.bin/quorate run "$SCENARIO" --runs "$RUNS" --shard "$SHARD/$SHARDS" --workers 4 --json > "$PART" &
              # Only the shell gets SIGTERM. It passes the signal on, and waits again for the report.
              trap 'kill $!; wait' TERM
              wait
              # The checksum is the last field. Without a result, the file of an earlier attempt stays.
              grep -q '"checksum"' "$PART" && mv "$PART" "$FILE" || exit 1
              # Retry an interrupted shard, unless it has found a violation.
              grep -q -e '"interrupted": false' -e '"verdict": "violated"' "$FILE"
          env:
            - { name: SCENARIO, value: consensus/paxos }
            - { name: RUNS, value: "10000000" }
            # The same as `completions`.
            - { name: SHARDS, value: "100" }
            - { name: RESULTS, value: /results }
          resources:
            requests: { cpu: "4", memory: 2Gi }
          volumeMounts:
            - { name: results, mountPath: /results }
      volumes:
        - name: results
          persistentVolumeClaim: { claimName: campaign }
