using System.Globalization;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Search;
using Jarvis.Server.Tests.Server.Voice;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Searches a hundred homelab memories with questions that paraphrase them.</summary>
public sealed class MemorySearchTests(ITestOutputHelper output)
{
    private const int TopK = 5;

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Recall_at_5_is_at_least_90_percent_and_most_other_memories_are_irrelevant()
    {
        var (recall, missed, related, relevantHits) = await MeasureRecallAsync(TestEncoderModel.Folder);
        var (wordOnlyRecall, _, _, _) = await MeasureRecallAsync("/nowhere");
        output.WriteLine(
            $"recall@{TopK}: {recall:0.000} with embeddings and words, {wordOnlyRecall:0.000} with words only; "
                + $"missed: {string.Join(" | ", missed)}"
        );

        Assert.True(
            recall >= 0.9,
            $"recall@{TopK} is {recall:0.000} ({wordOnlyRecall:0.000} with words only); missed: {string.Join(" | ", missed)}"
        );
        Assert.True(wordOnlyRecall < recall, "The questions repeat the words of the memories.");
        Assert.InRange(related, 0.5, 15);
        // Episodes and summaries reach the model only if they are marked as relevant.
        Assert.InRange(relevantHits, 0.9, 1);
    }

    [Fact]
    public async Task A_search_reflects_edits_and_expiry_immediately()
    {
        using var rig = await MemoryRig.StartAsync();
        var fact = await rig.AddAsync("The nas stands in the cellar");
        await rig.AddAsync("The nas was restarted", MemoryTier.Episodic);
        await rig.AddAsync("The nas is hers", userName: "bea");
        Assert.Equal(["The nas stands in the cellar", "The nas was restarted"], await SearchAsync());

        rig.Time.Advance(TimeSpan.FromDays(31));
        Assert.Equal(["The nas stands in the cellar"], await SearchAsync());
        await rig.Store.EditAsync("tom", fact.Id, "The nas stands in the attic", MemoryRig.CancellationToken);
        Assert.Equal(["The nas stands in the attic"], await SearchAsync());
        await rig.AddAsync("The nas is loud");
        Assert.Equal(["The nas is loud", "The nas stands in the attic"], await SearchAsync());
        await rig.Store.ClearAsync("tom", MemoryRig.CancellationToken);
        Assert.Empty(await SearchAsync());

        async Task<IEnumerable<string>> SearchAsync() =>
            (await rig.Search.FindAsync("tom", "nas", [], 10, MemoryRig.CancellationToken))
                .Select(r => r.Memory.Text)
                .Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task An_edited_memory_gets_a_new_embedding_at_the_next_search()
    {
        using var rig = await MemoryRig.StartAsync(TestEncoderModel.Folder);
        var memory = await rig.AddAsync("The invoice was paid by bank transfer.", MemoryTier.Episodic);
        Assert.False(await IsRelatedAsync());

        await rig.Store.EditAsync("tom", memory.Id, "The puppy barked at a kitten.", MemoryRig.CancellationToken);

        Assert.True(await IsRelatedAsync());

        async Task<bool> IsRelatedAsync() =>
            Assert
                .Single(
                    await rig.Search.FindAsync("tom", "does the dog like cats?", [], 1, MemoryRig.CancellationToken)
                )
                .IsRelevant;
    }

    [Fact]
    public async Task Vectors_of_the_built_in_model_of_earlier_releases_are_replaced()
    {
        const int EarlierDimensions = 512;
        using var rig = await MemoryRig.StartAsync(TestEncoderModel.Folder);
        var memory = await rig.AddAsync("The puppy barked at a kitten.", MemoryTier.Episodic);
        await rig.Store.SaveEmbeddingsAsync(
            [(memory.Id, memory.Text, [1, .. new float[EarlierDimensions - 1]])],
            MemoryRig.CancellationToken
        );

        var found = await rig.Search.FindAsync("tom", "does the dog like cats?", [], 1, MemoryRig.CancellationToken);
        await rig.Search.UpdateEmbeddingsAsync(MemoryRig.CancellationToken);

        Assert.True(Assert.Single(found).IsRelevant);
        var stored = Assert.Single(await rig.Store.GetAcceptedAsync("tom", MemoryRig.CancellationToken));
        Assert.Equal(SentenceEncoder.Dimensions, stored.Embedding?.Length);
    }

    [Fact]
    public async Task A_question_of_only_stop_words_is_matched_by_embedding()
    {
        using var rig = await MemoryRig.StartAsync(TestEncoderModel.Folder);
        foreach (var fact in (string[])["Backups run at night", "My name is Tom", "The nas stands in the cellar"])
        {
            await rig.AddAsync(fact);
            rig.Time.Advance(TimeSpan.FromDays(1));
        }

        await rig.Search.UpdateEmbeddingsAsync(MemoryRig.CancellationToken);

        Assert.Equal(
            "My name is Tom",
            Assert
                .Single(await rig.Search.FindAsync("tom", "who am I?", [], 1, MemoryRig.CancellationToken))
                .Memory.Text
        );
    }

    [Fact]
    public async Task Unusual_characters_break_neither_search_nor_embedding()
    {
        using var rig = await MemoryRig.StartAsync(TestEncoderModel.Folder);
        string[] unusualTexts = ["nas \uFFFE\uFFFF", "nas \uD83D", "nas \"* OR (", "nas 漢字 İß ǆ", "nas \0"];
        foreach (var text in unusualTexts)
        {
            await rig.AddAsync(text, MemoryTier.Episodic);
        }

        await rig.Search.UpdateEmbeddingsAsync(MemoryRig.CancellationToken);

        Assert.Empty(await rig.Store.GetWithoutEmbeddingAsync(1, MemoryRig.CancellationToken));
        // The last query is truncated inside a surrogate pair.
        foreach (var question in unusualTexts.Append($"{new string('x', 1_999)}😀"))
        {
            Assert.Equal(
                unusualTexts.Length,
                (await rig.Search.FindAsync("tom", question, [], 10, MemoryRig.CancellationToken)).Count
            );
        }
    }

    [Fact]
    public async Task Weights_of_another_model_fall_back_to_word_search()
    {
        using var folder = new TestFolder();
        File.Copy(
            Path.Combine(TestEncoderModel.Folder, SentenceEncoder.VocabularyFile),
            folder.File(SentenceEncoder.VocabularyFile)
        );
        File.Copy(Path.Combine(SpeechClips.ModelFolder, "silero_vad_v5.onnx"), folder.File(SentenceEncoder.ModelFile));
        using var rig = await MemoryRig.StartAsync(folder.File("."));
        await rig.AddAsync("The nas was restarted", MemoryTier.Episodic);

        await rig.Search.UpdateEmbeddingsAsync(MemoryRig.CancellationToken);

        Assert.True(
            Assert.Single(await rig.Search.FindAsync("tom", "nas", [], 1, MemoryRig.CancellationToken)).IsRelevant
        );
    }

    private async Task<(double Share, List<string> Missed, double Related, double Told)> MeasureRecallAsync(
        string modelFolder
    )
    {
        using var rig = await MemoryRig.StartAsync(modelFolder);
        var rows = ReadDataset();
        Dictionary<string, long> ids = [];
        foreach (var (number, _, text) in rows.Where(r => r.Question.Length == 0))
        {
            ids[number] = (await rig.AddAsync(text)).Id;
        }

        await rig.Search.UpdateEmbeddingsAsync(MemoryRig.CancellationToken);
        var questions = rows.Where(r => r.Question.Length > 0).ToList();
        var missed = new List<string>();
        var related = 0;
        var relevantHits = 0;
        Assert.True(ids.Count >= 100 && questions.Count >= 60);
        foreach (var (number, question, _) in questions)
        {
            var all = await rig.Search.FindAsync("tom", question, [], ids.Count, MemoryRig.CancellationToken);
            related += all.Count(r => r.IsRelevant);
            relevantHits += all.Count(r => r.IsRelevant && r.Memory.Id == ids[number]);
            var rank = all.Index().First(r => r.Item.Memory.Id == ids[number]).Index;
            if (rank >= TopK)
            {
                missed.Add($"{question} ({rank + 1})");
            }
        }

        output.WriteLine($"{(double)related / questions.Count:0.0} related memories per question");
        return (
            1 - (double)missed.Count / questions.Count,
            missed,
            (double)related / questions.Count,
            (double)relevantHits / questions.Count
        );
    }

    /// <summary>
    /// Reads the numbered memories, and the questions with the number of the memory that answers each.
    /// </summary>
    private static List<(string Number, string Question, string Text)> ReadDataset()
    {
        using var stream = typeof(MemorySearchTests).Assembly.GetManifestResourceStream("recall.tsv")!;
        using var reader = new StreamReader(stream);
        return
        [
            .. from line in reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            let cells = line.Split('\t')
            select cells[0] == "?"
                ? (cells[1], cells[2], "")
                : (
                    int.Parse(cells[0], CultureInfo.InvariantCulture).ToString(CultureInfo.InvariantCulture),
                    "",
                    cells[1]
                ),
        ];
    }
}
