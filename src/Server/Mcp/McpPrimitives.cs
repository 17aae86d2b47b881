using System.Reflection;
using System.Text.Json;
using Jarvis.Safety;
using ModelContextProtocol;
using ModelContextProtocol.Server;

namespace Jarvis.Server.Mcp;

/// <summary>The tools, prompts and resources of the MCP server. They are created for the first MCP request.</summary>
internal sealed class McpPrimitives
{
    private readonly List<McpServerTool> _tools;
    private readonly List<McpServerPrompt> _prompts;
    private readonly List<McpServerResource> _resources;

    public McpPrimitives(McpToolCallHandler handler, McpOutcomeWaiter waiter, IServiceProvider services)
    {
        var waitTool = waiter.CreateTool();
        _tools =
        [
            .. handler
                .Catalog.Tools.Where(t => t.Tier != Tier.Black && !t.UserOnly && !t.PowerPlanOnly)
                .Select(t => new GatedMcpTool(t, handler)),
            waitTool,
        ];
        foreach (var tool in new McpFacade(handler, waitTool).CreateTools())
        {
            Facade.Add(tool);
        }

        // Use a copy: the SDK's static options would cache what is created with them forever, and keep the whole server
        // alive.
        var json = new JsonSerializerOptions(McpJsonUtilities.DefaultOptions);
        _prompts =
        [
            .. FindMethods<McpServerPromptAttribute>(typeof(McpPrompts))
                .Select(method =>
                    McpServerPrompt.Create(
                        method,
                        target: null,
                        new() { Services = services, SerializerOptions = json }
                    )
                ),
        ];
        _resources =
        [
            .. FindMethods<McpServerResourceAttribute>(typeof(McpResources))
                .Select(method =>
                    McpServerResource.Create(
                        method,
                        static request => ActivatorUtilities.CreateInstance<McpResources>(request.Services!),
                        new() { Services = services, SerializerOptions = json }
                    )
                ),
        ];
    }

    /// <summary>The tools of the facade profile, which replace the catalog's.</summary>
    public McpServerPrimitiveCollection<McpServerTool> Facade { get; } = [];

    /// <summary>Adds everything but the facade to the options of one request.</summary>
    public void AddTo(McpServerOptions options)
    {
        AddRange(options.ToolCollection ??= [], _tools);
        AddRange(options.PromptCollection ??= [], _prompts);
        AddRange(options.ResourceCollection ??= [], _resources);
    }

    private static void AddRange<T>(McpServerPrimitiveCollection<T> collection, List<T> primitives)
        where T : IMcpServerPrimitive => primitives.ForEach(primitive => collection.TryAdd(primitive));

    private static IEnumerable<MethodInfo> FindMethods<TAttribute>(Type type) =>
        type.GetMethods().Where(method => method.IsDefined(typeof(TAttribute), inherit: false));
}
