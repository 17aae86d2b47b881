namespace Jarvis.Safety;

/// <summary>
/// Declares that a tool's result can contain the content of files, which a hosted model or an API key receives only with
/// a user's consent. A tool that takes a <see cref="ReadCommand"/> needs no declaration.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ReturnsFileContentAttribute : Attribute
{
    /// <summary>The argument, in snake_case, without which the result has no file content.</summary>
    public string? OnlyWith { get; set; }

    /// <summary>
    /// Whether the tool runs without consent, and then omits that part. See <see cref="ToolRun.WithholdsFilesFrom"/>.
    /// </summary>
    public bool IsOptional { get; set; }
}
