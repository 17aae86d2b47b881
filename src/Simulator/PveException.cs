namespace Jarvis.Simulator;

/// <summary>A Proxmox VE error response: status code, reason phrase and, for a 400, the errors by parameter.</summary>
internal sealed class PveException(int status, string reason, IReadOnlyDictionary<string, string>? errors = null)
    : Exception(reason)
{
    public int Status => status;
    public string Reason => Message;
    public IReadOnlyDictionary<string, string>? Errors => errors;

    public static PveException Failed(string reason) => new(500, reason);

    public static PveException InvalidParameter(string name, string error) =>
        new(400, "Parameter verification failed.", new Dictionary<string, string> { [name] = error + "\n" });
}
