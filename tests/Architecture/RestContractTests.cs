using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;

namespace Jarvis.Architecture;

/// <summary>Checks the OpenAPI document and the TypeScript types that are generated from it.</summary>
[Collection<ApiDocumentFixture>]
public sealed class RestContractTests(ApiDocumentFixture fixture)
{
    private static readonly TimeSpan GeneratorTimeout = TimeSpan.FromMinutes(2);

    private readonly JsonNode _document = JsonNode.Parse(fixture.Json)!;

    private JsonObject Schemas => _document["components"]!["schemas"]!.AsObject();

    [Fact]
    public async Task TypeScript_matches_the_OpenAPI_document() =>
        Golden.Matches("../../web/src/contract/rest.gen.ts", await GenerateTypeScriptAsync());

    [Fact]
    public void The_OpenAPI_document_has_plain_integers_and_named_enum_values()
    {
        Assert.Equal("integer", Schemas["SignInResponse"]!["properties"]!["expiresIn"]!["type"]!.GetValue<string>());
        Assert.Equal(
            ["device", "viewer", "operator", "admin"],
            Schemas["AccountRole"]!["enum"]!.AsArray().GetValues<string>()
        );
        Assert.All(_document["paths"]!.AsObject(), path =>
            Assert.StartsWith("/api/", path.Key, StringComparison.Ordinal)
        );
    }

    // The framework describes a handler that declares nothing as 200 without content, so that does not count.
    [Fact]
    public void Every_endpoint_declares_a_success_response() =>
        Expect.None(
            from path in _document["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            where !operation.Value!["responses"]!.AsObject().Any(IsDeclaredSuccess)
            select $"{operation.Key} {path.Key} declares no response. Return TypedResults or add Produces<T>()."
        );

    [Fact]
    public void Schema_and_hub_type_names_are_unique() =>
        Expect.None(
            from entry in fixture
                .SchemaNames.Select(schema => (Name: schema.Value, Type: schema.Key))
                .Union(HubContractTests.MessageTypes.Select(type => (type.Name, Type: type)))
            group entry.Type by entry.Name into types
            where types.Count() > 1 && Schemas.ContainsKey(types.Key)
            select $"{string.Join(" and ", types)} have the same name, {types.Key}. Rename the newer type."
        );

    [Theory]
    [InlineData("Alert", "clearedAt", true)]
    [InlineData("NotificationRoute", "digest", true)]
    [InlineData("ProblemDetails", "code", true)]
    [InlineData("ProblemDetails", "detail", false)]
    [InlineData("NotificationRouteInput", "name", true)]
    [InlineData("NotificationRouteInput", "digest", false)]
    [InlineData("ExecuteBody", "tool", true)]
    [InlineData("ExecuteBody", "dryRun", false)]
    [InlineData("ModelRequest", "kind", true)]
    public void A_property_is_required_only_if_it_is_always_present(string schema, string property, bool required)
    {
        Assert.NotNull(Schemas[schema]!["properties"]![property]);
        Assert.Equal(required, Schemas[schema]!["required"]!.AsArray().GetValues<string>().Contains(property));
    }

    [Fact]
    public void A_request_uses_the_input_schemas_of_a_response_type()
    {
        var body = _document["paths"]!["/api/notifications/settings"]!["put"]!["requestBody"]!;
        Assert.Equal(
            "#/components/schemas/NotificationSettingsInput",
            (string?)body["content"]!["application/json"]!["schema"]!["$ref"]
        );
        Assert.Equal(
            "#/components/schemas/NotificationRouteInput",
            (string?)Schemas["NotificationSettingsInput"]!["properties"]!["routes"]!["items"]!["$ref"]
        );
    }

    [Fact]
    public void Enums_are_strings_without_null() =>
        Expect.None(
            from schema in Schemas
            let values = schema.Value!["enum"]?.AsArray()
            where values is not null && (values.Contains(null) || $"{schema.Value!["type"]}" != "string")
            select schema.Key
        );

    [Fact]
    public void A_property_with_arbitrary_JSON_accepts_null()
    {
        var data = Schemas["EventView"]!["properties"]!["data"]!;
        Assert.Null(data["oneOf"]);
        Assert.Contains(data["anyOf"]!.AsArray(), option => $"{option!["type"]}" == "null");
    }

    private static bool IsDeclaredSuccess(KeyValuePair<string, JsonNode?> response) =>
        response.Key[0] is '2' or '3' && (response.Key != "200" || response.Value!["content"] is not null);

    private async Task<string> GenerateTypeScriptAsync()
    {
        Assert.True(
            Directory.Exists(Repository.FullPath("eng/openapi/node_modules")),
            "The type generator is not installed. Run: npm ci --prefix eng/openapi"
        );
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        timeout.CancelAfter(GeneratorTimeout);
        string[] arguments =
        [
            Repository.FullPath("eng/openapi/generate.mjs"),
            .. HubContractTests.MessageTypes.Select(type => type.Name),
        ];
        using var node = Process.Start(
            new ProcessStartInfo("node", arguments)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                StandardOutputEncoding = Encoding.UTF8,
            }
        )!;
        try
        {
            var output = node.StandardOutput.ReadToEndAsync(timeout.Token);
            var errors = node.StandardError.ReadToEndAsync(timeout.Token);
            await node.StandardInput.BaseStream.WriteAsync(Encoding.UTF8.GetBytes(fixture.Json), timeout.Token);
            node.StandardInput.Close();
            await node.WaitForExitAsync(timeout.Token);
            Assert.True(node.ExitCode == 0, await errors);
            return await output;
        }
        finally
        {
            node.Kill();
        }
    }
}
