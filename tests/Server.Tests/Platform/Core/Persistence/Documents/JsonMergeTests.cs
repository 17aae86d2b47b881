using System.Text.Json;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class JsonMergeTests
{
    [Theory]
    [InlineData("{'a':1,'b':1}", "{'a':2,'b':1}", "{'a':1,'b':2}", "{'a':2,'b':2}")]
    [InlineData("{'a':1,'b':1}", "{'a':2,'b':2}", "{'a':2,'b':1}", "{'a':2,'b':2}")]
    [InlineData("{'o':{'a':1,'b':1}}", "{'o':{'a':null,'b':1}}", "{'o':{'a':1}}", "{'o':{'a':null}}")]
    [InlineData("{}", "{'o':{'a':1}}", "{'o':{'b':1}}", "{'o':{'b':1,'a':1}}")]
    [InlineData("[{'id':1}]", "[{'id':1},{'id':2}]", "[{'id':1},{'id':3}]", "[{'id':1},{'id':3},{'id':2}]")]
    [InlineData("[]", "[{'name':'a'}]", "[{'name':'b'}]", "[{'name':'b'},{'name':'a'}]")]
    [InlineData("[{'id':1},{'id':2}]", "[{'id':2}]", "[{'id':1},{'id':2,'a':1}]", "[{'id':2,'a':1}]")]
    [InlineData("[{'id':1}]", "[{'id':0},{'id':1}]", "[{'id':1,'a':1}]", "[{'id':0},{'id':1,'a':1}]")]
    [InlineData(
        "[{'id':1},{'id':2}]",
        "[{'id':2},{'id':1}]",
        "[{'id':1},{'id':2},{'id':3}]",
        "[{'id':2},{'id':1},{'id':3}]"
    )]
    [InlineData(
        "[{'id':1,'name':'a'}]",
        "[{'id':1,'name':'b'}]",
        "[{'id':1,'name':'a','x':1}]",
        "[{'id':1,'name':'b','x':1}]"
    )]
    public void Changes_of_different_fields_and_items_are_merged(
        string original,
        string mine,
        string theirs,
        string expected
    )
    {
        var (json, conflicts) = JsonMerge.Merge(Parse(original), Parse(mine), Parse(theirs));

        Assert.Empty(conflicts);
        Assert.Equal(expected, json.Replace('"', '\''));
    }

    [Theory]
    [InlineData("{'o':{'a':1,'b':1}}", "{'o':{'a':2,'b':2}}", "{'o':{'a':3,'b':1}}", "o.a")]
    [InlineData("{'o':{'a':1}}", "{'o':{'a':2}}", "{'o':null}", "o")]
    [InlineData("{'o':{'a':1}}", "{}", "{'o':{'a':2}}", "o")]
    [InlineData("{'l':[1]}", "{'l':[1,2]}", "{'l':[1,3]}", "l")]
    [InlineData("{'l':[{'name':'a'}]}", "{'l':[]}", "{'l':[{'name':'a','x':1}]}", "l[a]")]
    [InlineData("{'l':[{'id':1}]}", "{'l':[{'id':1,'x':1}]}", "{'l':[{'id':1,'x':2}]}", "l[1].x")]
    [InlineData("{'l':[{'id':1}]}", "{'l':[{'id':1},{'id':1}]}", "{'l':[{'id':1},{'id':2}]}", "l")]
    [InlineData(
        "{'l':[{'id':1},{'id':2},{'id':3}]}",
        "{'l':[{'id':2},{'id':1},{'id':3}]}",
        "{'l':[{'id':1},{'id':3},{'id':2}]}",
        "l"
    )]
    public void Different_changes_of_one_value_are_a_conflict(string original, string mine, string theirs, string path)
    {
        Assert.Equal([path], JsonMerge.Merge(Parse(original), Parse(mine), Parse(theirs)).Conflicts);
        Assert.Equal([path], JsonMerge.Merge(Parse(original), Parse(theirs), Parse(mine)).Conflicts);
    }

    [Theory]
    [InlineData("{'a':1,'b':1.0}", "{'b':1,'a':1}", "")]
    [InlineData("{'o':{'a':1},'b':1}", "{'o':{'a':2},'c':1}", "o.a b c")]
    [InlineData("{'l':[{'id':1},{'id':2}]}", "{'l':[{'id':2,'x':1}]}", "l[1] l[2].x")]
    [InlineData("{'l':[{'id':1},{'id':2}]}", "{'l':[{'id':2},{'id':1}]}", "l")]
    public void A_comparison_names_what_differs(string first, string second, string paths) =>
        Assert.Equal(paths, string.Join(' ', JsonMerge.Compare(Parse(first), Parse(second))));

    private static JsonElement Parse(string json) => JsonElement.Parse(json.Replace('\'', '"'));
}
