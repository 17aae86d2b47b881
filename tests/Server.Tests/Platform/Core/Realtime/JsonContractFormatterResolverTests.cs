using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Voice;
using MessagePack;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class JsonContractFormatterResolverTests
{
    private static readonly JsonSerializerOptions Json = HubJson.Configure(new());

    private static readonly MessagePackSerializerOptions PackOptions = MessagePackSerializerOptions
        .Standard.WithResolver(new JsonContractFormatterResolver(Json))
        .WithSecurity(MessagePackSecurity.UntrustedData);

    /// <summary>Every type that a hub receives or sends.</summary>
    public static TheoryData<Type> Carried =>
        [
            .. from hub in ServerAssemblies.All.SelectMany(assembly => assembly.GetTypes())
            where hub.IsInterface
            where
                hub.Name.EndsWith("Hub", StringComparison.Ordinal)
                || hub.Name.EndsWith("HubClient", StringComparison.Ordinal)
            from method in hub.GetMethods()
            from type in method
                .GetParameters()
                .Select(p => p.ParameterType)
                .Append(method.ReturnType.IsGenericType ? method.ReturnType.GetGenericArguments()[0] : typeof(string))
            group type by type into distinct
            select distinct.Key,
        ];

    [Theory]
    [MemberData(nameof(Carried))]
    public void MessagePack_has_the_same_shape_as_the_JSON(Type type)
    {
        var full = Sample.Create(type)!;

        var packed = MessagePackSerializer.Serialize(type, full, PackOptions, TestContext.Current.CancellationToken);

        Assert.Equal(
            Canonical(JsonSerializer.Serialize(full, type, Json)),
            Canonical(MessagePackSerializer.ConvertToJson(packed, PackOptions, TestContext.Current.CancellationToken))
        );
    }

    [Theory]
    [MemberData(nameof(Carried))]
    public void MessagePack_round_trips_without_loss(Type type)
    {
        var full = Sample.Create(type)!;
        var json = JsonSerializer.Serialize(full, type, Json);

        var roundTripped = MessagePackSerializer.Deserialize(
            type,
            MessagePackSerializer.Serialize(type, full, PackOptions, TestContext.Current.CancellationToken),
            PackOptions,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(json, JsonSerializer.Serialize(roundTripped, type, Json));
    }

    /// <summary>The web UI's tests read these bytes with the npm client.</summary>
    [Fact]
    public void Hub_messages_match_the_golden_file_of_the_npm_client_tests()
    {
        var calls = new JsonArray();
        foreach (var client in (Type[])[typeof(IClusterHubClient), typeof(IEventsHubClient)])
        {
            IHubProtocol protocol =
                client == typeof(IClusterHubClient)
                    ? new MessagePackHubProtocol(
                        Options.Create(new MessagePackHubProtocolOptions { SerializerOptions = PackOptions })
                    )
                    : new JsonHubProtocol(
                        Options.Create(new JsonHubProtocolOptions { PayloadSerializerOptions = Json })
                    );
            foreach (var method in client.GetMethods().OrderBy(m => m.Name, StringComparer.Ordinal))
            {
                object?[] arguments = [.. method.GetParameters().Select(p => Sample.Create(p.ParameterType))];
                var expected = arguments.Zip(method.GetParameters(), (value, p) =>
                    JsonSerializer.SerializeToNode(value, p.ParameterType, Json)
                );
                calls.Add(
                    new JsonObject
                    {
                        ["protocol"] = protocol.Name,
                        ["target"] = method.Name,
                        ["arguments"] = new JsonArray([.. expected]),
                        ["wire"] = Convert.ToBase64String(
                            protocol.GetMessageBytes(new InvocationMessage(method.Name, arguments)).Span
                        ),
                    }
                );
            }
        }

        Jarvis.Architecture.Golden.Matches(
            "../../../../../web/tests/contract/calls.golden.json",
            calls.ToJsonString(new() { WriteIndented = true }) + "\n"
        );
    }

    [Theory]
    [InlineData("7")]
    [InlineData("\"7\"")]
    [InlineData("\"shout\"")]
    public void An_unknown_value_of_an_enum_is_refused(string json)
    {
        var packed = MessagePackSerializer.ConvertFromJson(json, PackOptions, TestContext.Current.CancellationToken);

        Assert.Throws<MessagePackSerializationException>(() =>
            MessagePackSerializer.Deserialize<VoiceMode>(packed, PackOptions, TestContext.Current.CancellationToken)
        );
    }

    [Fact]
    public void Null_properties_are_not_omitted()
    {
        var packed = MessagePackSerializer.Serialize(
            new ClusterDelta { ObservedAt = default },
            PackOptions,
            TestContext.Current.CancellationToken
        );

        var shape = JsonNode
            .Parse(MessagePackSerializer.ConvertToJson(packed, PackOptions, TestContext.Current.CancellationToken))!
            .AsObject();
        Assert.True(shape.ContainsKey("guestNumbers"));
        Assert.Null(shape["guestNumbers"]);
    }

    /// <summary>Floats print differently in the two (1 and 1.0), so numbers are compared by value.</summary>
    private static string Canonical(string json)
    {
        var node = JsonNode.Parse(json);
        return node is null ? "null" : Walk(node);

        static string Walk(JsonNode? node) =>
            node switch
            {
                null => "null",
                JsonObject map => "{"
                    + string.Join(
                        ",",
                        map.OrderBy(p => p.Key, StringComparer.Ordinal).Select(p => $"{p.Key}:{Walk(p.Value)}")
                    )
                    + "}",
                JsonArray list => "[" + string.Join(",", list.Select(Walk)) + "]",
                JsonValue value when value.GetValueKind() is JsonValueKind.Number => double.Parse(
                        value.ToJsonString(),
                        CultureInfo.InvariantCulture
                    )
                    .ToString("R", CultureInfo.InvariantCulture),
                _ => node.ToJsonString(),
            };
    }

    /// <summary>Creates a value of any hub message type with every property set.</summary>
    private static class Sample
    {
        public static object? Create(Type type, int depth = 0)
        {
            var inner = Nullable.GetUnderlyingType(type) ?? type;
            if (inner == typeof(string))
            {
                return "käse \"100\"";
            }

            if (inner == typeof(byte[]))
            {
                return "käse"u8.ToArray();
            }

            if (inner == typeof(bool))
            {
                return true;
            }

            if (inner == typeof(int))
            {
                return 70_000;
            }

            if (inner == typeof(long))
            {
                return 5_000_000_000;
            }

            if (inner == typeof(double))
            {
                return 0.125;
            }

            if (inner == typeof(DateTimeOffset))
            {
                return new DateTimeOffset(2026, 5, 6, 7, 8, 9, 123, TimeSpan.Zero);
            }

            if (inner == typeof(JsonElement))
            {
                return JsonSerializer.Deserialize<JsonElement>("""{"a":[1,"b",null]}""");
            }

            if (inner.IsEnum)
            {
                return Enum.GetValues(inner).GetValue(Enum.GetValues(inner).Length - 1);
            }

            if (inner.IsGenericType && inner.GetGenericTypeDefinition() == typeof(IReadOnlyList<>))
            {
                return CreateList(inner.GetGenericArguments()[0], depth);
            }

            if (inner.IsArray)
            {
                return CreateList(inner.GetElementType()!, depth);
            }

            // For a polymorphic type, use the case with the most properties.
            if (inner.IsAbstract)
            {
                inner = inner
                    .GetCustomAttributes<JsonDerivedTypeAttribute>()
                    .Select(c => c.DerivedType)
                    .MaxBy(c => c.GetProperties().Length)!;
            }

            var constructor = inner.GetConstructors().OrderByDescending(c => c.GetParameters().Length).First();
            var instance = constructor.Invoke([
                .. constructor.GetParameters().Select(p => Create(p.ParameterType, depth + 1)),
            ]);
            foreach (
                var property in inner.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.CanWrite)
            )
            {
                property.SetValue(instance, Create(property.PropertyType, depth + 1));
            }

            return instance;
        }

        private static Array CreateList(Type element, int depth)
        {
            var list = Array.CreateInstance(element, 2);
            for (var i = 0; i < 2; i++)
            {
                list.SetValue(Create(element, depth + 1), i);
            }

            return list;
        }
    }
}
