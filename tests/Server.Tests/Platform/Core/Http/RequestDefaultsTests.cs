using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Jarvis.Assistant.Chat;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Platform.Core;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class RequestDefaultsTests
{
    [Fact]
    public async Task An_omitted_field_of_any_request_body_keeps_its_default()
    {
        await using var server = await TestServer.StartAsync([]);
        var options = server.Services.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;
        var types = new HashSet<Type>();
        foreach (var endpoint in server.Services.GetRequiredService<EndpointDataSource>().Endpoints)
        {
            Collect(endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType, types);
        }

        var checkedFields = new List<string>();
        var lostDefaults = new List<string>();
        foreach (var type in types.Where(type => type.GetConstructor(Type.EmptyTypes) is not null))
        {
            var defaults = Activator.CreateInstance(type)!;
            foreach (var property in type.GetProperties().Where(property => HasInitializer(property, defaults)))
            {
                var body = JsonSerializer.SerializeToNode(defaults, type, options)!.AsObject();
                body.Remove(options.PropertyNamingPolicy!.ConvertName(property.Name));
                checkedFields.Add($"{type.Name}.{property.Name}");
                if (!HasInitializer(property, body.Deserialize(type, options)!))
                {
                    lostDefaults.Add(checkedFields[^1]);
                }
            }
        }

        Assert.Contains($"{nameof(ModelRequest)}.{nameof(ModelRequest.CallsTools)}", checkedFields);
        Assert.Empty(lostDefaults);
    }

    private static bool HasInitializer(PropertyInfo property, object instance)
    {
        if (property.SetMethod is null || property.IsDefined(typeof(RequiredMemberAttribute)))
        {
            return false;
        }

        var zero = property.PropertyType.IsValueType ? Activator.CreateInstance(property.PropertyType) : null;
        return !Equals(property.GetValue(instance), zero);
    }

    private static void Collect(Type? type, HashSet<Type> types)
    {
        if (type is null)
        {
            return;
        }

        foreach (var inner in type.GenericTypeArguments.Append(type.GetElementType()))
        {
            Collect(inner, types);
        }

        if (type.Namespace?.StartsWith("Jarvis.", StringComparison.Ordinal) is true && types.Add(type))
        {
            foreach (var property in type.GetProperties())
            {
                Collect(property.PropertyType, types);
            }
        }
    }
}
