using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ApiSchemaTests
{
    private const string Template = "/widgets/{id}";

    /// <summary>An invented API that uses each feature of the schema's format.</summary>
    private static readonly ApiSchema Schema = ApiSchema.Parse(
        JsonElement.Parse(
            """
            [{"path":"/widgets","children":[{"path":"/widgets/{id}","info":{
              "DELETE":{"description":"Remove a widget.","parameters":{"additionalProperties":0}},
              "POST":{"parameters":{"allOf":[
                {"properties":{"kind":{"type":"string"}}},
                {"oneOf":[{"properties":{"size":{"type":"integer"}}},{"properties":{"size":{"enum":["auto"]}}}]}]}},
              "PUT":{"description":"Edit a widget.","parameters":{"additionalProperties":0,"properties":{
                "id":{"type":"string"},
                "color":{"type":"string","enum":["red","blue"]},
                "count":{"type":"integer","minimum":"1","maximum":8,"default":2,"optional":1},
                "ratio":{"type":"number","minimum":0.5,"optional":1},
                "shiny":{"type":"boolean","optional":"1","description":"Polish the surface."},
                "label":{"type":"string","minLength":2,"maxLength":3,"optional":1},
                "code":{"type":"string","pattern":"(?^i:[a-z\\_]{,3})-(?^:x)","optional":1},
                "either":{"type":"string","pattern":"a|b","optional":1},
                "posix":{"type":"string","pattern":"[[:alpha:]]+","optional":1},
                "perl":{"type":"string","pattern":"\\Qa\\E++","optional":1},
                "owners":{"type":"string","format":"name-list","optional":1},
                "ports":{"type":"array","items":{"type":"integer"},"optional":1},
                "slot[n]":{"type":"string","optional":1,"format":{
                  "model":{"type":"string","enum":["fast","slow"],"default_key":1},
                  "serial":{"type":"string","optional":1},
                  "fast":{"alias":"serial","keyAlias":"model"},
                  "hot":{"type":"boolean","optional":1},
                  "warm":{"alias":"hot"},
                  "speed":{"type":"integer","maximum":10,"optional":1}}}}}}}}]}]
            """
        )
    )!;

    [Theory]
    [InlineData("""{"count":"+8","ratio":"1e3","shiny":true,"label":"😀😀😀"}""")]
    [InlineData("""{"code":"A_b-x","either":"ax","posix":"abc","perl":"a"}""")]
    [InlineData("""{"owners":["a","b"],"ports":[1,2]}""")]
    [InlineData("""{"ports":1,"slot0":"slow,,hot=Yes","slot12":"fast=a=b,warm=0","slot1":"speed=1,model=fast"}""")]
    public void Whatever_Proxmox_accepts_passes(string json) => Assert.Null(FindError(json));

    [Theory]
    [InlineData("""{"weight":1}""", "no parameter “weight” for PUT /widgets/{id}")]
    [InlineData("""{"slot[n]":"fast"}""", "no parameter")]
    [InlineData("""{"slot01":"fast"}""", "no parameter")]
    [InlineData("""{"color":"green"}""", "“color” must be one of: red, blue.")]
    [InlineData("""{"count":1.5}""", "must be an integer")]
    [InlineData("""{"count":0}""", "must be at least 1.")]
    [InlineData("""{"count":9}""", "must be at most 8.")]
    [InlineData("""{"count":[1,2]}""", "takes exactly one value")]
    [InlineData("""{"count":[]}""", "takes exactly one value")]
    [InlineData("""{"ratio":"NaN"}""", "must be a number")]
    [InlineData("""{"shiny":"yes"}""", "must be true or false")]
    [InlineData("""{"label":"a"}""", "at least 2 characters")]
    [InlineData("""{"label":"abcd"}""", "at most 3 characters")]
    [InlineData("""{"code":"abcd-x"}""", "must match the pattern")]
    [InlineData("""{"code":"a-X"}""", "must match the pattern")]
    [InlineData("""{"ports":[1,"x"]}""", "must be an integer")]
    [InlineData("""{"slot0":"hot=1"}""", "needs the key “model”")]
    [InlineData("""{"slot0":"fast,cold=1"}""", "has no key “cold”")]
    [InlineData("""{"slot0":"fast,hot=1,warm=1"}""", "twice")]
    [InlineData("""{"slot0":"fast,hot="}""", "key=value pairs")]
    [InlineData("""{"slot0":"fast,speed=11"}""", "has the key “speed”, which must be at most 10.")]
    public void The_first_problem_is_named(string json, string expected) =>
        Assert.Contains(expected, FindError(json), StringComparison.Ordinal);

    [Fact]
    public void A_required_parameter_is_missed_unless_the_path_or_only_a_variant_has_it()
    {
        var create = Schema.Find("POST", Template)!;

        Assert.Equal("The parameter “color” is required.", Schema.Find("PUT", Template)!.FindError([]));
        Assert.Equal("The parameter “kind” is required.", create.FindError([]));
        Assert.Null(create.FindError(RequestParameters.Parse("""{"kind":"a"}""")));
        Assert.Null(create.FindError(RequestParameters.Parse("""{"kind":"a","size":"auto"}""")));
        Assert.NotNull(create.FindError(RequestParameters.Parse("""{"kind":"a","size":"big"}""")));
    }

    [Fact]
    public void A_parameter_is_found_by_its_name_in_a_request()
    {
        var operation = Schema.Find("PUT", Template)!;

        Assert.Equal("model", operation.FindParameter("slot3")?.DefaultKey);
        Assert.Equal(
            ("integer", "2"),
            (operation.FindParameter("count")!.Type, operation.FindParameter("count")!.Default)
        );
        Assert.Null(Schema.Find("GET", Template));
    }

    [Theory]
    [InlineData("null")]
    [InlineData("""{"path":"/a"}""")]
    [InlineData("""[1,{"info":[],"children":"x"}]""")]
    public void A_tree_without_operations_is_no_schema(string json) =>
        Assert.Null(ApiSchema.Parse(JsonElement.Parse(json)));

    [Fact]
    public void The_search_lists_only_allowed_parameters_and_gives_the_reason_of_a_refusal()
    {
        ApiSearch search = new([new WidgetCatalog()]);

        var best = search.Find(Schema, "polish a widget", Role.Operator, seesWholeCluster: true)[0];
        var byPath = search.Find(Schema, "PUT /widgets/w1", Role.Viewer, seesWholeCluster: true);

        Assert.Equal(("PUT", "proxmox_change", "count"), (best.Method, best.Tool, best.OtherParameters));
        Assert.Equal(["color (red|blue, required): ", "shiny (boolean): Polish the surface."], best.Parameters);
        Assert.Equal(["DELETE", "POST", "PUT"], byPath.Select(row => row.Method));
        Assert.All(byPath, row => Assert.Null(row.Tool));
        Assert.Equal(("Use delete_widget.", "It needs the operator role."), (byPath[0].Refusal, byPath[2].Refusal));
    }

    [Fact]
    public void Reads_are_found_without_a_schema()
    {
        var rows = new ApiSearch([]).Find(null, "time zone of a node", Role.Viewer, seesWholeCluster: true);

        Assert.Equal(("/nodes/{node}/time", "proxmox_get"), (rows[0].Path, rows[0].Tool));
    }

    private static string? FindError(string json)
    {
        var parameters = RequestParameters.Parse(json);
        parameters.TryAdd("color", ["red"]);
        return Schema.Find("PUT", Template)!.FindError(parameters);
    }

    private sealed class WidgetCatalog : IApiWriteCatalog
    {
        public string Tool => "proxmox_change";

        public ApiWriteRule? Find(string method, string template) =>
            method switch
            {
                "PUT" => new(["color", "shiny", "count", "newer"]),
                "DELETE" => new([], "Use delete_widget."),
                _ => null,
            };
    }
}
