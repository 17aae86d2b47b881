namespace Jarvis.Safety;

/// <summary>
/// The arguments do not match the tool's parameters. The message names the parameter and the expected format.
/// </summary>
internal sealed class InvalidArgumentsException(string message, VerdictCode code = VerdictCode.DenyArgs)
    : Exception(message)
{
    public VerdictCode Code => code;

    /// <summary>The top-level argument that is invalid, if known.</summary>
    public string? Argument { get; set; }

    public CauseCode? Cause { get; init; }
}
