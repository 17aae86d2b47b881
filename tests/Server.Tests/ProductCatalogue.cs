using System.Reflection;
using System.Runtime.CompilerServices;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests;

/// <summary>The product's tool declarations, without a server. The tools cannot be run.</summary>
internal static class ProductCatalogue
{
    public static ToolCatalogue Instance { get; } =
        ToolCatalogue.Of(
            from type in ServerAssemblies.All.SelectMany(assembly => assembly.GetTypes())
            where
                type.GetMethods(BindingFlags.Public | BindingFlags.Instance)
                    .Any(method => method.IsDefined(typeof(ToolAttribute)))
            select RuntimeHelpers.GetUninitializedObject(type)
        );
}
