using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>Combines the last checks of nodes, guests and apps. Whatever has no check is reported as unknown.</summary>
internal sealed class PendingUpdateReportBuilder
{
    private const int MaxNames = 30;
    private const int MaxUnread = 40;

    private readonly List<PendingUpdateRow> _rows = [];
    private readonly List<UnreadSource> _gaps = [];
    private readonly List<UnreadSource> _errors = [];
    private readonly List<UncheckedGuest> _notRunning = [];
    private int _appsUpToDate;

    public void AddError(UnreadSource error) => _errors.Add(error);

    public void AddNodes(Rows<NodeUpdates> nodes)
    {
        _errors.AddRange(nodes.Unread);
        foreach (var node in nodes.Items)
        {
            if (node.UnknownBecause is { } reason)
            {
                _gaps.Add(new($"{node.Cluster}: {node.Node}", reason));
            }
            else
            {
                var kind = PendingUpdateKind.Node;
                _rows.Add(new(node.Node, kind, node.Total, node.LikelySecurity, node.CheckedAt, null, node.Cluster));
            }
        }
    }

    public void AddGuests(ClusterView view, IReadOnlyList<PendingGuestUpdates> checks)
    {
        var checksByVmid = checks.ToDictionary(check => check.Vmid);
        List<GuestView> withoutCheck = [];
        foreach (var guest in view.Guests.Where(guest => !guest.Template && !guest.Missing))
        {
            var check = checksByVmid.GetValueOrDefault(guest.Vmid);
            if (check?.Total is { } total)
            {
                var kind = guest.Type is GuestType.Vm ? PendingUpdateKind.Vm : PendingUpdateKind.Container;
                _rows.Add(new(guest.Name, kind, total, check.Security, check.CheckedAt, guest.Vmid, view.Key));
            }
            else if (check?.Error is { } error)
            {
                AddError(new($"{view.Key}: {guest.DisplayName}", error));
            }
            else
            {
                withoutCheck.Add(guest);
            }
        }

        var byRunning = withoutCheck.ToLookup(guest => guest.Status is GuestStatus.Running);
        AddGap($"{view.Key}: packages", byRunning[true], "Not checked in the last day, or not since the last start.");
        _notRunning.AddRange(byRunning[false].Select(guest => new UncheckedGuest(view.Key, guest.Vmid, guest.Name)));
    }

    public void AddApps(ClusterView view, IReadOnlyList<CurrentGuestApps> guests, ImageUpdateSource updates)
    {
        var images = guests.SelectMany(guest => guest.Apps).Where(app => app.App.Container is not null).ToList();
        _appsUpToDate += images.Count(app => app.Item.Update is AppUpdateStatus.UpToDate);
        _rows.AddRange(
            from app in images
            where app.Item.Update is AppUpdateStatus.Available or AppUpdateStatus.NewerVersion
            select new PendingUpdateRow(
                app.Item.Name,
                PendingUpdateKind.App,
                1,
                null,
                updates.GetCheckTime(app.App) ?? app.Item.CheckedAt,
                app.Guest.Vmid,
                view.Key
            )
            {
                NewerVersion = app.Item.NewerVersion,
            }
        );

        var subject = $"{view.Key}: app images";
        var unknown = images.Where(app => app.Item.Update is AppUpdateStatus.Unknown or AppUpdateStatus.Pinned);
        foreach (var sameNote in unknown.GroupBy(app => app.Item.UpdateNote ?? "The image has not been checked."))
        {
            AddGap(subject, sameNote.Select(app => app.Guest).DistinctBy(guest => guest.Vmid), sameNote.Key);
        }

        var unread = guests.Where(guest => guest.IsPending || guest.UnreadReason is not null);
        AddGap(subject, unread.Select(guest => guest.Guest), "The apps have not been read, or only in part.");
        var covered = guests.Select(guest => guest.Guest.Vmid).ToHashSet();
        AddGap(
            subject,
            view.Guests.Where(guest => guest.Status is GuestStatus.Running && !covered.Contains(guest.Vmid)),
            "App discovery is off."
        );
    }

    public PendingUpdateReport Build()
    {
        var rows = _rows.OrderByDescending(row => row.Security > 0).ThenByDescending(row => row.Total > 0);
        List<UnreadSource> unread = [.. _gaps, .. _errors];
        if (unread.Count > MaxUnread)
        {
            var others = Plural.Format(unread.Count - MaxUnread, "other source");
            unread = [.. unread.Take(MaxUnread), new(others, "The updates are unknown.")];
        }

        return new([.. rows.Take(FanOutQuery.MaxRows)], Math.Max(0, _rows.Count - FanOutQuery.MaxRows), unread)
        {
            NotRunning = [.. _notRunning.Take(FanOutQuery.MaxRows)],
            NotRunningNotShown = Math.Max(0, _notRunning.Count - FanOutQuery.MaxRows),
            AppsUpToDate = _appsUpToDate,
            AreReasonsTrusted = _errors.Count == 0,
        };
    }

    private void AddGap(string subject, IEnumerable<GuestView> guests, string reason)
    {
        var names = guests.Select(guest => guest.DisplayName).ToList();
        if (names.Count > 0)
        {
            _gaps.Add(new($"{subject} in {NameList.Format(names, MaxNames)}", reason));
        }
    }
}
