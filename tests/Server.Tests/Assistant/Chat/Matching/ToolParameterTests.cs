using System.Runtime.CompilerServices;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ToolParameterTests
{
    private static readonly ToolCatalogue Catalogue = ToolCatalogue.Of(
        ToolDiscovery.ToolClasses.Select(RuntimeHelpers.GetUninitializedObject)
    );

    [Theory]
    [InlineData("read_file", "path", nameof(ValueFormat.Path))]
    [InlineData("get_events", "from", nameof(ValueFormat.Time))]
    [InlineData("get_events", "target", nameof(ValueFormat.Resource))]
    [InlineData("shutdown_node", "include_protected", nameof(ValueFormat.Resource))]
    [InlineData("create_vm", "iso", nameof(ValueFormat.Volume))]
    [InlineData("search_files", "pattern", nameof(ValueFormat.FilePattern))]
    [InlineData("pause_schedule", "id", nameof(ValueFormat.None))]
    public void A_format_comes_from_the_type_or_the_attribute(string tool, string parameter, string expected) =>
        Assert.Equal(expected, Find(tool, parameter).Facts.Format.ToString());

    [Fact]
    public void The_properties_of_an_object_keep_their_declarations()
    {
        var members = Find("set_power_plan", "settings").ListMembers();

        Assert.Equal("get_ups_status", Assert.Single(members, member => member.Name is "ups").Facts.SourceTool);
    }

    [Fact]
    public void Every_declared_source_is_a_read()
    {
        var sources = ListFacts().Select(facts => facts.SourceTool).OfType<string>().ToList();

        Assert.NotEmpty(sources);
        Assert.All(sources, source => Assert.Equal(Tier.Green, Catalogue.Find(source)?.Tier));
    }

    [Fact]
    public void A_parameter_that_adds_a_device_if_omitted_has_an_example() =>
        Assert.All(ListFacts().Where(facts => facts.AddsIfOmitted), facts => Assert.NotEmpty(facts.Examples));

    private static IEnumerable<ParameterFacts> ListFacts() =>
        ToolFacts.All.Values.SelectMany(tool => tool.Parameters.Values);

    private static ToolParameter Find(string tool, string name) =>
        ToolParameter.List(Catalogue.Find(tool)!).Single(parameter => parameter.Name == name);
}
