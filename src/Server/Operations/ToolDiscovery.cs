using System.Reflection;
using Jarvis.Safety;

namespace Jarvis.Server.Operations;

/// <summary>
/// Finds the tool classes. To add a tool, write a method with <see cref="ToolAttribute"/> in any class in a feature's
/// <c>Tools</c> folder or in <c>Operations</c>. The class gets its constructor arguments by dependency injection.
/// </summary>
internal static class ToolDiscovery
{
    // Includes non-public and static methods, so that the catalog reports them as invalid instead of omitting them.
    private const BindingFlags DeclaredMethods =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static
        | BindingFlags.DeclaredOnly;

    /// <summary>The classes that declare tools, sorted by full name. The search runs once per process.</summary>
    public static IReadOnlyList<Type> ToolClasses { get; } =
    [
        .. typeof(ToolDiscovery)
            .Assembly.GetTypes()
            .Where(type => !type.IsNested && IsToolNamespace(type.Namespace) && DeclaresTools(type))
            .OrderBy(type => type.FullName, StringComparer.Ordinal),
    ];

    // Reading the methods of every type in the assembly would slow down startup.
    private static bool IsToolNamespace(string? name) =>
        name?.Split('.') is ["Jarvis", "Server", "Operations", ..] or ["Jarvis", "Server", _, "Tools", ..];

    private static bool DeclaresTools(Type type) =>
        Array.Exists(type.GetMethods(DeclaredMethods), method => method.IsDefined(typeof(ToolAttribute), false));
}
