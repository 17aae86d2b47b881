using System.Text.RegularExpressions;

namespace Jarvis.Proxmox;

public enum ProxmoxFailure
{
    /// <summary>
    /// No endpoint was reachable, or the endpoint could not reach the target node (status 595 to 599).
    /// </summary>
    Unreachable,
    Timeout,

    /// <summary>The server certificate was rejected. See <see cref="ProxmoxException.PresentedFingerprint"/>.</summary>
    Tls,
    Unauthorized,
    Forbidden,

    /// <summary>Proxmox rejected a parameter. See <see cref="ProxmoxException.Errors"/>.</summary>
    BadRequest,
    ServerError,

    /// <summary>The path or method is unknown to this version of Proxmox.</summary>
    NotSupported,

    /// <summary>The response is not a valid Proxmox API response.</summary>
    BadAnswer,
    TooLarge,

    /// <summary>A write was sent, but it is unknown whether it took effect.</summary>
    OutcomeUnknown,
}

/// <summary>A failed Proxmox request. The message is the cause, for a user. Never contains a secret.</summary>
public sealed partial class ProxmoxException(ProxmoxFailure kind, string message, Exception? inner = null)
    : Exception(message, inner)
{
    /// <summary>The cause and the next step if <see cref="IsAgentCommandDisabled"/>.</summary>
    public const string AgentCommandDisabled =
        "The VM's guest agent does not allow commands. Allow guest-exec and guest-exec-status in "
        + "/etc/sysconfig/qemu-ga in the VM, and restart qemu-guest-agent.";

    public ProxmoxFailure Kind { get; } = kind;

    /// <summary>Whether repeating a read that failed this way can succeed.</summary>
    public bool IsTransient =>
        Kind
            is ProxmoxFailure.Unreachable
                or ProxmoxFailure.Timeout
                or ProxmoxFailure.Tls
                or ProxmoxFailure.ServerError
                or ProxmoxFailure.BadAnswer;

    public Uri? Endpoint { get; init; }

    public string? Method { get; init; }

    /// <summary>The path below <c>/api2/json</c>.</summary>
    public string? Path { get; init; }

    public int? Status { get; init; }

    /// <summary>The error message from Proxmox.</summary>
    public string? Reason { get; init; }

    /// <summary>The cause with the request's method, path, address and status, for logs.</summary>
    public string Diagnostic
    {
        get => field ?? Message;
        internal init;
    }

    /// <summary>The first 500 characters of the response body.</summary>
    public string? Excerpt { get; init; }

    /// <summary>The validation error of each rejected parameter (status 400).</summary>
    public IReadOnlyDictionary<string, string> Errors { get; init; } = EmptyErrors;

    /// <summary>The SHA-256 fingerprint of the rejected certificate, as upper-case hex pairs with colons.</summary>
    public string? PresentedFingerprint { get; init; }

    /// <summary>The ACL path on which a privilege is missing (status 403), such as <c>/vms/100</c>.</summary>
    public string? MissingOn => MatchPermissionError() is { Success: true } match ? match.Groups["path"].Value : null;

    /// <summary>The missing privileges (status 403). Any one of them is sufficient.</summary>
    public IReadOnlyList<string> MissingPrivileges =>
        MatchPermissionError() is { Success: true } match
            ? match.Groups["privileges"].Value.Split(['|', ' '], StringSplitOptions.RemoveEmptyEntries)
            : [];

    private static readonly IReadOnlyDictionary<string, string> EmptyErrors = new Dictionary<string, string>();

    /// <summary>Whether a guest agent has answered, and refused the request.</summary>
    public bool IsAgentError => Reason?.StartsWith("Agent error:", StringComparison.Ordinal) is true;

    /// <summary>Whether the agent's configuration forbids the request, as RHEL does for guest-exec.</summary>
    public bool IsAgentCommandDisabled =>
        IsAgentError && Reason!.Contains("has been disabled", StringComparison.Ordinal);

    public override string ToString() =>
        Diagnostic == Message ? base.ToString() : $"{Diagnostic}{Environment.NewLine}{base.ToString()}";

    /// <summary>Returns an exception with the same details, and with this exception as its cause.</summary>
    internal ProxmoxException Wrap(ProxmoxFailure newKind, string newMessage, string? newDiagnostic = null) =>
        new(newKind, newMessage, this)
        {
            Endpoint = Endpoint,
            Method = Method,
            Path = Path,
            Status = Status,
            Reason = Reason,
            Diagnostic = newDiagnostic ?? newMessage,
            Excerpt = Excerpt,
            Errors = Errors,
            PresentedFingerprint = PresentedFingerprint,
        };

    private Match? MatchPermissionError() =>
        Kind == ProxmoxFailure.Forbidden && Reason is not null ? PermissionErrorPattern().Match(Reason) : null;

    [GeneratedRegex(@"\((?<path>/[^,\s)]*), (?<privileges>[A-Za-z.|& ]+)\)")]
    private static partial Regex PermissionErrorPattern();
}
