using System.Reflection;
using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;

namespace Jarvis.Architecture;

/// <summary>The product's assemblies and their hand-written types.</summary>
internal static class Assemblies
{
    public static readonly Assembly Proxmox = Assembly.Load("Jarvis.Proxmox");
    public static readonly Assembly Safety = Assembly.Load("Jarvis.Safety");
    public static readonly Assembly Simulator = Assembly.Load("Jarvis.Simulator");

    public static IEnumerable<Assembly> All => [Proxmox, Safety, Simulator, .. ServerAssemblies.All];

    /// <summary>All types except compiler-generated and source-generated types.</summary>
    public static IEnumerable<Type> Types =>
        from assembly in All
        from type in assembly.GetTypes()
        let typeNamespace = type.Namespace ?? ""
        where typeNamespace.StartsWith("Jarvis.", StringComparison.Ordinal)
        where !type.Name.Contains('<', StringComparison.Ordinal) && !IsGenerated(type)
        select type;

    private static bool IsGenerated(Type type) =>
        type.IsDefined(typeof(CompilerGeneratedAttribute)) || type.DeclaringType is { } outer && IsGenerated(outer);
}
