/** A Job whose image has its name. */
export const jobManifest = (name: string, namespace = "default") => `apiVersion: batch/v1
kind: Job
metadata:
  name: ${name}
  namespace: ${namespace}
spec:
  template:
    spec:
      containers:
        - name: main
          image: ${name}:v1
`;
