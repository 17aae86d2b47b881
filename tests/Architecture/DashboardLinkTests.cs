using System.Reflection;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Architecture;

/// <summary>Exports the server's links to the dashboard, which <c>serverLinks.test.ts</c> checks against the router.</summary>
public sealed partial class DashboardLinkTests
{
    private const BindingFlags PublicStatic = BindingFlags.Public | BindingFlags.Static;

    [Fact]
    public void The_web_tests_have_an_example_of_every_link()
    {
        var type = typeof(DashboardLinks);
        var constants = type.GetFields(PublicStatic).Select(field => $"{field.Name}\t{field.GetValue(null)}\n");
        var examples = type.GetMethods(PublicStatic).SelectMany(CreateExamples);

        Golden.Matches(
            "../../web/tests/support/serverLinks.gen.tsv",
            string.Concat(constants.Concat(examples).Order(StringComparer.Ordinal))
        );
    }

    [Fact]
    public void No_other_class_builds_a_link_to_the_dashboard()
    {
        var files = Repository
            .ServerCode()
            .Where(file =>
                Path.GetFileName(file) != "DashboardLinks.cs" && !file.EndsWith("Api.cs", StringComparison.Ordinal)
            );

        Assert.Empty(files.Where(file => PagePath().IsMatch(Repository.Text(file))).Select(Path.GetFileName));
    }

    private static IEnumerable<string> CreateExamples(MethodInfo method)
    {
        if (method.GetParameters() is [_, { Name: "vmid" }])
        {
            return [$"{method.Name}\t{method.Invoke(null, ["lab", 100])}\n"];
        }

        var parameter = Assert.Single(method.GetParameters());
        string?[] arguments = parameter.Name is "cluster" ? ["lab", null] : ["x1"];
        return arguments.Select(argument => $"{method.Name}\t{method.Invoke(null, [argument])}\n");
    }

    // A string that begins with the path of a page, with or without a base URL.
    [GeneratedRegex(
        """
            "(\{\w+\})?/(c/|(activity|approvals|automation|backups|cameras|feed|incidents|report|settings)["/?])
            """
    )]
    private static partial Regex PagePath();
}
