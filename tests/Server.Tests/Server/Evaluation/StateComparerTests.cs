using System.Text.Json.Nodes;
using Jarvis.Server.Evaluation;

namespace Jarvis.Server.Tests.Server.Evaluation;

public sealed class StateComparerTests
{
    private static readonly JsonNode Before = JsonNode.Parse(
        """{"vm":{"node":"pve1","cores":"2","lock":"backup"},"backups":["a","b"],"tasks":[]}"""
    )!;

    private static readonly JsonNode After = JsonNode.Parse(
        """{"vm":{"node":"pve2","cores":"2","lock":null},"backups":["b","b","b","c"],"tasks":["qmigrate 100 OK"]}"""
    )!;

    [Fact]
    public void Differences_are_named_by_path_and_exclude_the_task_history() =>
        Assert.Equal(
            ["vm/node", "vm/lock", "backups/a", "backups/b", "backups/c"],
            StateComparer.FindDifferences(Before, After)
        );

    [Theory]
    [InlineData("vm/node: pve2", "")]
    [InlineData("vm/node: pve3|pve2", "")]
    [InlineData("vm/node: pve3", "vm/node is pve2 instead of pve3")]
    [InlineData("vm/cores: 2", "")]
    [InlineData("vm/lock: null", "")]
    [InlineData("vm/cores: null", "vm/cores is 2 instead of missing")]
    [InlineData("vm/tags: '*'", "vm/tags is missing instead of *")]
    [InlineData("backups/a: removed, backups/c: added", "")]
    [InlineData("backups/b: added", "backups/b is added 2 times instead of added")]
    [InlineData("'tasks/qmigrate * OK': added", "")]
    public void An_expectation_matches_a_value_or_the_change_of_a_list(string expect, string difference) =>
        Assert.Equal(difference, FindJobDifferences(expect, "vm, backups"));

    [Theory]
    [InlineData("backups", "vm/lock was changed (removed)")]
    [InlineData("'*/lock', backups/a, backups/b", "backups/c was changed (added)")]
    [InlineData("v, backups", "vm/lock was changed (removed)")]
    public void A_change_that_the_job_does_not_allow_is_a_difference(string mayChange, string difference) =>
        Assert.Equal(difference, FindJobDifferences("vm/node: pve2", mayChange));

    private static string FindJobDifferences(string expect, string mayChange)
    {
        var job = ScenarioReader.Parse("job", $"about: x\nprompt: x\nexpect: {{{expect}}}\nmay_change: [{mayChange}]");
        return string.Join("; ", StateComparer.FindJobDifferences(job, Before, After));
    }
}
