namespace Jarvis.Safety;

/// <summary>
/// A secret argument, such as a password. It is encrypted in stored approvals and before it enters a call's digest, and
/// it is refused from models and MCP clients.
/// </summary>
public sealed class SecretText
{
    private readonly string _value;

    internal SecretText(string value) => _value = value;

    /// <summary>Returns the secret. Pass it only to the system that it is meant for.</summary>
    public string Reveal() => _value;

    public override string ToString() => SecretRedactor.Blank;
}
