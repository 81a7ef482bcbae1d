cluster: {apiServer: {auditPolicy: {kind: Policy}}}
