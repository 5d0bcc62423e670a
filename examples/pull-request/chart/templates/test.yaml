# With --set helmTest=true, Firedrill runs this before the first drill and after each.
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  annotations:
    helm.sh/hook: test
spec:
  restartPolicy: Never
  containers:
    - name: test
      image: {{ .Values.image | quote }}
      command:
        - node
        - --input-type=module
        - --eval
        - |
          const response = await fetch("http://web/", { signal: AbortSignal.timeout(10000) });
          const page = await response.text();
          console.log(response.status, page);
          process.exit(page.includes("Helmet") ? 0 : 1);
