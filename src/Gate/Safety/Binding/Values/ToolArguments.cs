namespace Jarvis.Safety;

/// <summary>
/// The arguments of another tool, as a JSON object. The kernel binds them when a plan names them in
/// <see cref="Plan.Schedules"/>, or when they belong to a <see cref="JobStepCall"/>.
/// </summary>
public sealed class ToolArguments
{
    internal ToolArguments(string json) => Json = json;

    public string Json { get; }
}
