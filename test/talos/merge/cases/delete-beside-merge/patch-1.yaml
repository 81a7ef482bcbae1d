cluster: {apiServer: {admissionControl: {$patch: delete}, certSANs: [b]}}
