using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace Jarvis.Platform.Core;

/// <summary>Finds the classes that features register by convention.</summary>
internal static class ServerTypes
{
    /// <summary>The types that the source code declares, other than private ones. The search runs once per process.</summary>
    public static IReadOnlyList<Type> Declared { get; } = [.. ServerAssemblies.All.SelectMany(LoadDeclaredTypes)];

    /// <summary>The types that are not nested.</summary>
    public static IReadOnlyList<Type> TopLevel { get; } = [.. Declared.Where(type => !type.IsNested)];

    /// <summary>The top-level classes that can be instantiated.</summary>
    public static IReadOnlyList<Type> Classes { get; } =
    [.. TopLevel.Where(type => type is { IsClass: true, IsAbstract: false })];

    /// <summary>The classes that derive from a class or implement an interface.</summary>
    public static IEnumerable<Type> GetSubclasses<TBase>() => Subclasses<TBase>.All;

    /// <summary>Creates one instance of each subclass, with its constructor's arguments from the services.</summary>
    public static IReadOnlyList<TBase> CreateAll<TBase>(IServiceProvider services) =>
        [.. GetSubclasses<TBase>().Select(type => (TBase)ActivatorUtilities.CreateInstance(services, type))];

    /// <summary>Creates one instance of each subclass with its parameterless constructor.</summary>
    public static IReadOnlyList<TBase> CreateAll<TBase>() =>
        [.. GetSubclasses<TBase>().Select(type => (TBase)Activator.CreateInstance(type)!)];

    /// <summary>
    /// <c>Assembly.GetTypes</c> would also load private and generated types, and with them the libraries
    /// of features that are not in use.
    /// </summary>
    private static Type[] LoadDeclaredTypes(Assembly assembly)
    {
        var module = assembly.ManifestModule;
        using var file = new PEReader(File.OpenRead(assembly.Location));
        var metadata = file.GetMetadataReader();
        return
        [
            .. from handle in metadata.TypeDefinitions
            where !IsPrivate(metadata, handle)
            select module.ResolveType(MetadataTokens.GetToken(handle)),
        ];
    }

    private static bool IsPrivate(MetadataReader metadata, TypeDefinitionHandle handle)
    {
        var type = metadata.GetTypeDefinition(handle);
        return metadata.StringComparer.StartsWith(type.Name, "<")
            || (type.Attributes & TypeAttributes.VisibilityMask) == TypeAttributes.NestedPrivate
            || (type.IsNested && IsPrivate(metadata, type.GetDeclaringType()));
    }

    private static class Subclasses<TBase>
    {
        public static readonly IReadOnlyList<Type> All =
        [
            .. Classes.Where(type => type != typeof(TBase) && type.IsAssignableTo(typeof(TBase))),
        ];
    }
}
