namespace Jarvis.Safety;

/// <summary>
/// Declares that a tool works on several targets, and records the result of each with <see cref="ToolRun.Record"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ReportsTargetsAttribute : Attribute;
