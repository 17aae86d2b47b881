using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Grows a disk that the message does not name: the guest's only disk, or the one that the user chooses.</summary>
internal sealed class DiskGrowth(Mention guest, IReadOnlyList<ClusterView> clusters)
{
    public const string Tool = "resize_disk";
    public const long Gib = 1L << 30;

    public Intent.ToolCalls GrowBy(long gib, bool isExact) => LookUp(isExact, _ => gib, "has no disk to grow.");

    /// <summary>The difference is computed, so the change is only proposed.</summary>
    public Intent.ToolCalls GrowTo(double bytes) =>
        LookUp(
            isExact: false,
            disk => (long)Math.Ceiling((bytes - disk.SizeBytes ?? 0) / Gib),
            $"has no disk that is smaller than {Sizes.Format((long)bytes)}, and disks cannot be shrunk."
        );

    private Intent.ToolCalls LookUp(bool isExact, Func<GuestVolume, long> getGib, string obstacle)
    {
        var name = guest.Guest!.DisplayName;
        return GuestLookupIntent.Create("get_guest_config", guest, clusters, isExact, CreateChange);

        Intent CreateChange(JsonElement config)
        {
            var volumes = config.ReadElement("settings") is { } settings ? GuestSettingText.GetDisks(settings) : [];
            var disks = volumes.Where(disk => !disk.IsHostPath).ToList();
            var growable = disks.FindAll(disk => getGib(disk) > 0);
            if (growable.Count == 0)
            {
                return new Intent.DirectReply($"{name} {obstacle}");
            }

            if (disks is [var only])
            {
                return new Intent.ToolCalls([new(Tool, GetArguments(only))], isExact)
                {
                    Target = guest,
                    Action = ActionKind.Resize,
                    Preamble = TargetArguments.DescribeGuess([guest]),
                };
            }

            var text = $"{name} has several disks. Nothing has changed yet: choose the disk to review and run it.";
            return new Intent.Suggestion(text) { Choices = growable.ConvertAll(CreateChoice) };
        }

        JsonObject GetArguments(GuestVolume disk) =>
            TargetArguments.ForGuest(guest, clusters, ("disk", disk.Slot), ("add_gib", getGib(disk)));

        ChatChoice CreateChoice(GuestVolume disk)
        {
            var title = $"Grow {disk.Slot} ({Sizes.Format(disk.SizeBytes)}) of {name} by {getGib(disk)} GiB";
            return new(title, null, new(Tool, JsonElement.Parse(GetArguments(disk).ToJsonString()), title));
        }
    }
}
