using System.Net;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Auth;

/// <summary>A request that sets permissions is refused if it has an unknown field.</summary>
public sealed class StrictRequestTests
{
    private static readonly string[] RoutePrefixes =
    [
        "/api/auth/factor-policy",
        "/api/break-glass",
        "/api/cameras/settings/rules",
        "/api/custom-runbooks",
        "/api/home/settings",
        "/api/keys",
        "/api/keyword",
        "/api/monitor/autonomy",
        "/api/monitor/killswitch",
        "/api/monitor/windows",
        "/api/oauth/clients",
        "/api/oauth/consent",
        "/api/oidc",
        "/api/policy",
        "/api/setup/admin",
        "/api/users",
        "/api/wall",
    ];

    private static readonly (string Method, string Path, string Body, string Field)[] MisspeltRequests =
    [
        ("POST", "/api/users", """{"name":"eve","role":"viewer","password":"some password","scpoe":{}}""", "scpoe"),
        ("PATCH", "/api/users/admin", """{"rol":"viewer"}""", "rol"),
        ("POST", "/api/wall", """{"name":"Hall","day":1}""", "day"),
        ("POST", "/api/keys", """{"name":"robot","role":"viewer","ceiling":"green","dayz":1}""", "dayz"),
        (
            "POST",
            "/api/keys",
            """{"name":"robot","role":"operator","ceiling":"green","grants":[{"tool":"stop_vm","target":[]}]}""",
            "target"
        ),
        ("PUT", "/api/policy", """{"protected":[{"kind":"guest","id":"100","clustr":"lab"}]}""", "clustr"),
        ("PUT", "/api/monitor/autonomy", """{"level":4,"tags":"lab"}""", "tags"),
    ];

    [Fact]
    public async Task Misspelt_field_is_refused_by_name()
    {
        await using var server = await TestServer.StartAsync();
        var admin = (await server.SignInAsync()).Access;
        foreach (var (method, path, body, field) in MisspeltRequests)
        {
            using var response = await server.SendAsync(new HttpMethod(method), path, JsonElement.Parse(body), admin);
            var problem = await Problem.AssertAsync(HttpStatusCode.BadRequest, "UNKNOWN_FIELD", response);
            Assert.Contains($"{field}'", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Every_body_type_of_these_routes_refuses_unknown_fields()
    {
        await using var server = await TestServer.StartAsync();
        var endpoints = server.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>();
        foreach (var prefix in RoutePrefixes)
        {
            HashSet<Type> types = [];
            foreach (var endpoint in endpoints)
            {
                if (endpoint.RoutePattern.RawText!.StartsWith(prefix, StringComparison.Ordinal))
                {
                    AddWithMembers(endpoint.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType, types);
                }
            }

            Assert.True(types.Count > 0, $"No route under {prefix} has a body.");
            Assert.All(types, type =>
                Assert.Equal(
                    JsonUnmappedMemberHandling.Disallow,
                    type.GetCustomAttribute<JsonUnmappedMemberHandlingAttribute>()?.UnmappedMemberHandling
                )
            );
        }
    }

    private static void AddWithMembers(Type? type, HashSet<Type> types)
    {
        foreach (var argument in type?.GenericTypeArguments ?? [])
        {
            AddWithMembers(argument, types);
        }

        if (
            type is { IsClass: true, Namespace: { } name }
            && name.StartsWith("Jarvis", StringComparison.Ordinal)
            && types.Add(type)
        )
        {
            foreach (var property in type.GetProperties())
            {
                AddWithMembers(property.PropertyType, types);
            }
        }
    }
}
