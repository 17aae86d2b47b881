using System.Reflection;

namespace Jarvis.Platform.Core;

/// <summary>The assemblies that the features are compiled into.</summary>
internal static class ServerAssemblies
{
    /// <summary>Each references only those before it.</summary>
    public static IReadOnlyList<Assembly> All { get; } =
    [
        Assembly.Load("Jarvis.Platform"),
        Assembly.Load("Jarvis.Integrations"),
        Assembly.Load("Jarvis.Operations"),
        Assembly.Load("Jarvis.Monitoring"),
        Assembly.Load("Jarvis.Maintenance"),
        Assembly.Load("Jarvis.Gate.Hosting"),
        Assembly.Load("Jarvis.Automation"),
        Assembly.Load("Jarvis.Assistant"),
        Assembly.Load("Jarvis.Server"),
    ];
}
