// The document in which the exercise page starts a worker for a student's code: see studio/exercise/sandbox.

export const framePath = "studio/sandbox/frame.html";

/** The worker inherits it: no connection, and no script from any address. */
export const framePolicy = "default-src 'none'; script-src 'unsafe-inline' blob:; worker-src blob:";

/** Another site could embed this file without a sandbox. It would then run that site's script in the course's origin. */
export const sandboxFrame: string = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${framePolicy}">
<title>Sandbox</title>
<script>
  onmessage = ({ source, data: script, ports: [port, status] }) => {
    if (origin !== "null" || source !== parent) return;
    onmessage = null;
    const worker = new Worker(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
    worker.onerror = ({ message }) => status.postMessage(message ?? "its code could not be loaded.");
    worker.postMessage(null, [port]);
  };
</script>
</html>
`;
