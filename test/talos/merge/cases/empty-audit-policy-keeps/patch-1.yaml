cluster: {apiServer: {auditPolicy: {}}}
