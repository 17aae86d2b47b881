using System.Reflection;
using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// Finds the tool classes. To add a tool, write a method with <see cref="ToolAttribute"/> in a class whose name ends
/// with <c>Tools</c>. The class gets its constructor arguments by dependency injection.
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
        // The name is checked first, because reading the methods of every type would slow down startup.
        .. ServerTypes
            .TopLevel.Where(type => type.Name.EndsWith("Tools", StringComparison.Ordinal) && DeclaresTools(type))
            .OrderBy(type => type.FullName, StringComparer.Ordinal),
    ];

    private static bool DeclaresTools(Type type) =>
        Array.Exists(type.GetMethods(DeclaredMethods), method => method.IsDefined(typeof(ToolAttribute), false));
}
