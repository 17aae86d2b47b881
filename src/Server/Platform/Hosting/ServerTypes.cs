namespace Jarvis.Server.Platform.Hosting;

/// <summary>Finds the classes that features register by convention.</summary>
internal static class ServerTypes
{
    /// <summary>The top-level classes that can be instantiated. The search runs once per process.</summary>
    public static IReadOnlyList<Type> Classes { get; } =
    [
        .. typeof(ServerTypes)
            .Assembly.GetTypes()
            .Where(type => type is { IsClass: true, IsAbstract: false, IsNested: false }),
    ];

    public static IEnumerable<Type> GetSubclasses<TBase>() => Classes.Where(type => type.IsSubclassOf(typeof(TBase)));
}
