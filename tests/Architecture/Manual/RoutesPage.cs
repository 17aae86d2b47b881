using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Architecture.Manual;

/// <summary>
/// Generates the route reference from the OpenAPI document. What the manual shows stays supported, so the page has only
/// the routes and response fields in <c>supported-routes.tsv</c>.
/// </summary>
internal sealed class RoutesPage(ApiDocumentFixture api)
{
    private const string Introduction = """
        # Routes
        <!-- examples: which REST routes and endpoints are there -->

        Programs can rely on these routes and fields. [REST API](../guide/api.md) explains how to sign in and call them.
        **Settings → API reference** has the full schemas, and also the routes that only the dashboard uses, which can change.

        *Role* is the lowest role that can call a route. *Takes* lists the query parameters and the fields of the JSON body, and *Returns*
        the main fields of the response or its items. [OAuth clients](../guide/integrations.md#oauth-protocol) also use
        `POST /api/oauth/register`, `POST /api/oauth/token` and `POST /api/oauth/revoke`.

        Generated from the OpenAPI document by `make gen`. Do not edit.

        """;

    /// <summary>The OpenAPI tags that are not used as headings.</summary>
    private static readonly Dictionary<string, string> Headings = new()
    {
        ["Approvals"] = "Safety and approvals",
        ["Automation"] = "Updates",
        ["Chat"] = "Assistant",
        ["Cluster"] = "Clusters, nodes and guests",
        ["EventsApi"] = "Clusters, nodes and guests",
        ["Files"] = "Tools and jobs",
        ["Jobs"] = "Tools and jobs",
        ["Keys"] = "Users and sign-in",
        ["Memory"] = "Assistant",
        ["Messenger"] = "Telegram",
        ["References"] = "Jarvis itself",
        ["Safety"] = "Safety and approvals",
        ["Standing requests"] = "Assistant",
        ["Tools"] = "Tools and jobs",
        ["Voice"] = "Assistant",
        ["auth"] = "Users and sign-in",
        ["health"] = "Jarvis itself",
        ["users"] = "Users and sign-in",
        ["watchers"] = "Watchers",
    };

    private static readonly string[] RolesHighestFirst = ["admin", "operator", "viewer", "device"];
    private static readonly string[] SchemaLists = ["oneOf", "anyOf", "allOf"];

    private readonly JsonNode _document = JsonNode.Parse(api.Json)!;

    public string Render() =>
        Introduction
        + Markdown.Sections(
            "Route | Role | Purpose | Takes | Returns",
            Repository.Table("tests/Architecture/Manual/supported-routes.tsv").Select(Describe)
        );

    private (string Heading, string[] Cells) Describe(string[] row)
    {
        var method = row[0].Split(' ')[0];
        var path = row[0].Split(' ')[1];
        var operation = _document["paths"]![path]?[method.ToLowerInvariant()];
        Assert.True(operation is not null, $"The supported route {row[0]} does not exist.");

        var returned = (row.ElementAtOrDefault(1) ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var declared = operation["responses"]!
            .AsObject()
            .SelectMany(response => response.Value!["content"]?.AsObject() ?? [])
            .SelectMany(content => ListFields(content.Value!["schema"], depth: 3));
        Expect.None(
            returned.Except(declared).Select(field => $"{row[0]} does not return the supported field {field}.")
        );

        var parameters =
            from parameter in operation["parameters"]?.AsArray() ?? []
            where (string?)parameter!["in"] is "query"
            select JsonNamingPolicy.CamelCase.ConvertName((string)parameter!["name"]!);
        var body = ListFields(operation["requestBody"]?["content"]?["application/json"]?["schema"], depth: 0);
        var tag = (string)operation["tags"]![0]!;
        return (
            Headings.GetValueOrDefault(tag, tag),
            [
                $"`{row[0]}`",
                GetRole(method, path),
                $"{operation["summary"]} {row.ElementAtOrDefault(2)}".Trim().ReplaceLineEndings(" "),
                Markdown.CodeList(parameters.Concat(body)),
                Markdown.CodeList(returned),
            ]
        );
    }

    /// <summary>Returns the properties of a schema, and those of its nested objects down to a depth.</summary>
    private IEnumerable<string> ListFields(JsonNode? node, int depth)
    {
        if (node is not JsonObject schema || depth < 0)
        {
            return [];
        }

        if ((string?)schema["$ref"] is { } reference)
        {
            return ListFields(_document["components"]!["schemas"]![reference.Split('/')[^1]], depth);
        }

        var parts = SchemaLists.SelectMany(list => schema[list]?.AsArray() ?? []).Append(schema["items"]);
        return (schema["properties"]?.AsObject() ?? [])
            .SelectMany(property => ListFields(property.Value, depth - 1).Prepend(property.Key))
            .Concat(parts.SelectMany(part => ListFields(part, depth)));
    }

    private string GetRole(string method, string path)
    {
        var metadata = api
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Single(endpoint =>
                FormatPath(endpoint.RoutePattern) == path
                && endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(method) is true
            )
            .Metadata;
        if (metadata.GetMetadata<IAllowAnonymous>() is not null)
        {
            return "none";
        }

        var policies = metadata.GetOrderedMetadata<IAuthorizeData>().Select(data => data.Policy);
        return RolesHighestFirst.Intersect(policies).FirstOrDefault() ?? "signed in";
    }

    /// <summary>Leaves out the constraints of parameters, as OpenAPI does.</summary>
    private static string FormatPath(RoutePattern pattern) =>
        string.Concat(
            pattern.PathSegments.Select(segment =>
                segment.Parts[0] switch
                {
                    RoutePatternParameterPart parameter => $"/{{{parameter.Name}}}",
                    var part => $"/{((RoutePatternLiteralPart)part).Content}",
                }
            )
        );
}
