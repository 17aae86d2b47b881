using System.Reflection;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Compatibility.Api;

/// <summary>The methods that clients call and the messages that they receive, by hub URL.</summary>
internal static class HubSurface
{
    public static IEnumerable<SurfaceEntry> Collect(IServiceProvider services)
    {
        var options = services.GetRequiredService<IOptions<JsonHubProtocolOptions>>().Value;
        var schema = new WireSchema(options.PayloadSerializerOptions);
        var entries = services.GetServices<IHubProtocol>().Select(p => new SurfaceEntry($"protocol {p.Name}")).ToList();
        foreach (var endpoint in services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>())
        {
            var url = endpoint.RoutePattern.RawText ?? "";
            var hub = endpoint.Metadata.GetMetadata<HubMetadata>()?.HubType;
            if (hub is null || url.EndsWith("/negotiate", StringComparison.Ordinal))
            {
                continue;
            }

            foreach (var method in hub.GetMethods(BindingFlags.Public | BindingFlags.Instance).Where(IsHubMethod))
            {
                entries.AddRange(Describe($"{url} method", method, Direction.Input, schema));
            }

            var client = hub.GetProperties().First(p => p.Name == nameof(Hub.Clients)).PropertyType;
            var contracts = client.GenericTypeArguments.SelectMany(type => type.GetInterfaces().Append(type));
            foreach (var message in contracts.SelectMany(type => type.GetMethods()))
            {
                entries.AddRange(Describe($"{url} message", message, Direction.Output, schema));
            }
        }

        return entries;
    }

    private static bool IsHubMethod(MethodInfo method) =>
        !method.IsSpecialName
        && method.GetBaseDefinition().DeclaringType?.Namespace?.StartsWith("Jarvis", StringComparison.Ordinal) == true;

    private static List<SurfaceEntry> Describe(string prefix, MethodInfo method, Direction direction, WireSchema schema)
    {
        var path = $"{prefix} {method.GetCustomAttribute<HubMethodNameAttribute>()?.Name ?? method.Name}";
        var parameters = method.GetParameters().Where(p => p.ParameterType != typeof(CancellationToken)).ToList();

        // Arguments are positional, and SignalR rejects an invocation with a different number of them.
        List<SurfaceEntry> entries = [new SurfaceEntry(path).With(Trait.Is, $"{parameters.Count} arguments")];
        foreach (var (index, parameter) in parameters.Index())
        {
            entries.AddRange(schema.Describe(SurfaceEntry.Join(path, $"{index}"), parameter.ParameterType, direction));
        }

        var result = method.ReturnType;
        if (result.IsGenericType && result.GetMethod(nameof(Task.GetAwaiter)) is not null)
        {
            result = result.GenericTypeArguments[0];
        }

        if (result != typeof(void) && result != typeof(Task) && result != typeof(ValueTask))
        {
            entries.AddRange(schema.Describe(SurfaceEntry.Join(path, "result"), result, Direction.Output));
        }

        return entries;
    }
}
