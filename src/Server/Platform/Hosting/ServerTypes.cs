namespace Jarvis.Server.Platform.Hosting;

/// <summary>Finds the classes that features register by convention.</summary>
internal static class ServerTypes
{
    /// <summary>The types that are not nested. The search runs once per process.</summary>
    public static IReadOnlyList<Type> TopLevel { get; } =
    [.. typeof(ServerTypes).Assembly.GetTypes().Where(type => !type.IsNested)];

    /// <summary>The top-level classes that can be instantiated.</summary>
    public static IReadOnlyList<Type> Classes { get; } =
    [.. TopLevel.Where(type => type is { IsClass: true, IsAbstract: false })];

    /// <summary>The classes that derive from a class or implement an interface.</summary>
    public static IEnumerable<Type> GetSubclasses<TBase>() =>
        Classes.Where(type => type != typeof(TBase) && type.IsAssignableTo(typeof(TBase)));

    /// <summary>Creates one instance of each subclass, with its constructor's arguments from the services.</summary>
    public static IReadOnlyList<TBase> CreateAll<TBase>(IServiceProvider services) =>
        [.. GetSubclasses<TBase>().Select(type => (TBase)ActivatorUtilities.CreateInstance(services, type))];

    /// <summary>Creates one instance of each subclass with its parameterless constructor.</summary>
    public static IReadOnlyList<TBase> CreateAll<TBase>() =>
        [.. GetSubclasses<TBase>().Select(type => (TBase)Activator.CreateInstance(type)!)];
}
