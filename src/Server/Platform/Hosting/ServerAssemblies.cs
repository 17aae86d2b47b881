using System.Reflection;

namespace Jarvis.Server.Platform.Hosting;

/// <summary>The assemblies that the features are compiled into.</summary>
internal static class ServerAssemblies
{
    /// <summary>Lowest layer first.</summary>
    public static IReadOnlyList<Assembly> All { get; } =
    [
        Assembly.Load("Jarvis.Server.Platform"),
        Assembly.Load("Jarvis.Server.Clusters"),
        Assembly.Load("Jarvis.Server.Monitoring"),
        Assembly.Load("Jarvis.Server.Automation"),
        Assembly.Load("Jarvis.Server.Assistant"),
        Assembly.Load("Jarvis.Server"),
    ];
}
