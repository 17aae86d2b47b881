using Jarvis.Platform.Core;

namespace Jarvis.Architecture;

/// <summary>Checks how the server's feature folders are distributed over its projects.</summary>
public sealed class ProjectTests
{
    [Fact]
    public void The_server_searches_the_assembly_of_every_project() =>
        Assert.Equal(
            Repository
                .Files("src/Server", ".csproj")
                .Select(project => $"Jarvis.{Path.GetFileNameWithoutExtension(project)}")
                .Order(StringComparer.Ordinal),
            ServerAssemblies.All.Select(assembly => assembly.GetName().Name).Order(StringComparer.Ordinal)
        );

    // A folder that no project lists would be left out without a compiler error.
    [Fact]
    public void The_projects_compile_every_folder_once_in_the_order_of_the_layers()
    {
        var folders = DependencyRules.Layers.SelectMany(layer => layer).ToList();

        var compiled = ServerAssemblies.All.SelectMany(assembly =>
            assembly
                .GetTypes()
                .Select(type => type.Namespace?.Split('.') is ["Jarvis", "Server", var folder, ..] ? folder : null)
                .OfType<string>()
                .Distinct()
                .OrderBy(folders.IndexOf)
        );

        Assert.Equal(folders, compiled);
    }
}
