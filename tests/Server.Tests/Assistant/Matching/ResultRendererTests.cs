using System.Text.Json;
using Jarvis.Server.Assistant.Answers;
using Jarvis.Server.Platform.Tools;
using Jarvis.Server.Tests.Assistant.Intents;

namespace Jarvis.Server.Tests.Assistant.Matching;

public sealed class ResultRendererTests
{
    [Theory]
    [InlineData("""{"items":[],"notShown":0,"unread":[]}""", "No results.")]
    [InlineData(
        """{"items":[],"unread":[{"source":"pico","reason":"The node is offline."}]}""",
        "No results.\n\nCould not read pico: The node is offline."
    )]
    [InlineData(
        """{"items":[{"id":"a1","upid":"UPID:x:","name":"immich","vmid":111,"usedBytes":2147483648}],"notShown":3}""",
        "- immich (111): used 2 GiB\n- 3 more not shown"
    )]
    [InlineData(
        """{"target":"guest/110","tool":"restart_container","note":"see UPID:pve1:0:1: or [this](http://x)"}""",
        "- Target: jellyfin (110)\n- Tool: restart container\n- Note: see a task or [this] (http://x)"
    )]
    public void A_result_is_shown_with_labels_units_and_names(string json, string expected) =>
        Assert.Equal(
            expected,
            new ResultRenderer(DemoLab.Clusters, Lab.Now, typeof(Sample)).Render(JsonElement.Parse(json))
        );

    [Fact]
    public void A_name_selects_its_rows_in_every_section()
    {
        var result = JsonElement.Parse(
            """
            {"nodes":[{"node":"atlas","cores":8}],
             "storages":[{"id":"atlas/local","usedBytes":1024},{"id":"atlas/local-zfs","usedBytes":2048}]}
            """
        );

        Assert.Equal(
            "**Storages**\n- atlas/local: used 1 KiB",
            new ResultRenderer(DemoLab.Clusters, Lab.Now, typeof(Sample)) { Names = ["local"] }.Render(result)
        );
    }

    [Theory]
    [InlineData("""{"size":2147483648}""", "- Size: 2 GiB")]
    [InlineData("""{"measured":0.25}""", "- Measured: 25%")]
    [InlineData("""{"usage":1}""", "- Usage: 1")]
    [InlineData("""{"excluded":[110]}""", "- Excluded: jellyfin (110)")]
    public void The_declaration_selects_the_unit_and_the_name_does_not(string json, string expected) =>
        Assert.Equal(
            expected,
            new ResultRenderer(DemoLab.Clusters, Lab.Now, typeof(Sample)).Render(JsonElement.Parse(json))
        );

    internal sealed record Sample(
        [Unit(UnitKind.Bytes)] long UsedBytes,
        [Unit(UnitKind.Bytes)] long Size,
        [Unit(UnitKind.Fraction)] double Measured,
        [Unit(UnitKind.Count)] int Usage,
        [Unit(UnitKind.GuestId)] IReadOnlyList<int> Excluded
    );
}
