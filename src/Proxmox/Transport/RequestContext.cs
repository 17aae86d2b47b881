namespace Jarvis.Proxmox;

/// <summary>Identifies one request to one endpoint and creates its exceptions, with secrets redacted.</summary>
internal sealed record RequestContext(HttpMethod Method, ApiPath Path, Endpoint Endpoint, Func<string, string> Redact)
{
    public ProxmoxException CreateException(
        ProxmoxFailure kind,
        string message,
        Exception? inner = null,
        int? status = null,
        string? reason = null,
        string? excerpt = null,
        IReadOnlyDictionary<string, string>? errors = null,
        string? presentedFingerprint = null,
        string? description = null
    )
    {
        var location = $"{Method} {Path.Value} at {Endpoint.Address.Authority}";
        return new ProxmoxException(kind, $"{Redact(description ?? message).TrimEnd('.')}.", inner)
        {
            Endpoint = Endpoint.Address,
            Method = Method.Method,
            Path = Path.Value,
            Status = status,
            Reason = reason is null ? null : Redact(reason),
            Diagnostic = $"{location}: {Redact(message)}",
            Excerpt = excerpt is null || Path.ReturnsSecrets ? null : Redact(ProxmoxExceptionFactory.Excerpt(excerpt)),
            Errors = errors?.ToDictionary(error => error.Key, error => Redact(error.Value)) ?? [],
            PresentedFingerprint = presentedFingerprint,
        };
    }
}
