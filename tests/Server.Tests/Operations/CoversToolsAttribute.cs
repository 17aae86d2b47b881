namespace Jarvis.Server.Tests.Operations;

/// <summary>Names the tools that a test calls end to end, comparing the simulated cluster before and after.</summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class CoversToolsAttribute(params string[] tools) : Attribute
{
    public IReadOnlyList<string> Tools { get; } = tools;
}
