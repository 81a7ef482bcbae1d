# Copy it to secret.yaml, fill it in, and keep it out of Git. Or create it from the file that `talos-chatops setup --bot new` wrote:
#   kubectl create secret generic talos-chatops-bot --from-env-file=bot.env
apiVersion: v1
kind: Secret
metadata:
  name: talos-chatops-bot
type: Opaque
stringData:
  APP_ID: ""
  # base64 -w0 < app.private-key.pem
  PRIVATE_KEY: ""
  # Only needed if the App has a webhook. Generate it with: openssl rand -hex 32
  # WEBHOOK_SECRET: replace-me
