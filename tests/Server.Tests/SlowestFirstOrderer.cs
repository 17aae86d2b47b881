using Jarvis.Server.Tests.Gate.Hosting;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(Jarvis.Server.Tests.SlowestFirstOrderer))]

namespace Jarvis.Server.Tests;

/// <summary>The tests of a collection run one after another. Starting the long collections first keeps every core busy to the end.</summary>
public sealed class SlowestFirstOrderer : ITestCollectionOrderer
{
    private static readonly string[] SlowestFirst =
    [
        SharedCaseRig.Name,
        "StoryTests",
        "UndoChatTests",
        ".Voice.",
        ".Terminals.",
        ".Evaluation.",
        ".Monitoring.",
        ".Operations.",
        ".Tools.",
    ];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [.. testCollections.OrderBy(collection => GetRank(collection.TestCollectionDisplayName))];

    private static int GetRank(string name) =>
        SlowestFirst.TakeWhile(part => !name.Contains(part, StringComparison.Ordinal)).Count();
}
